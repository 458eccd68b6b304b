//! References such as `$(POD_IP)` in the variables and arguments of a container.

use porthole_redact::MASK;

use crate::pod::{Container, Pod};

/// References can double a value at every step.
const MAX_BYTES: usize = 1_000;

/// An unknown name stays as it is written, and so does an escaped `$$(NAME)`.
pub(super) fn expand<'a>(text: &str, value_of: &dyn Fn(&str) -> Option<&'a str>) -> Option<String> {
    let mut pieces = text.split("$(");
    let mut result = pieces.next()?.to_owned();
    for piece in pieces {
        match piece.split_once(')').and_then(|(name, rest)| Some((value_of(name)?, rest))).filter(|_| !result.ends_with('$')) {
            Some((value, rest)) => result.extend([value, rest]),
            None => result.extend(["$(", piece]),
        }
        if result.len() > MAX_BYTES {
            return None;
        }
    }
    Some(result)
}

impl Pod {
    /// An argument as the program receives it; `None` if the text does not show the value of a variable in it.
    pub(super) fn expand(&self, container: &Container, argument: &str) -> Option<String> {
        expand(argument, &|name| self.variable(container, name)).filter(|expanded| !expanded.contains("$("))
    }

    fn variable<'a>(&'a self, container: &'a Container, name: &str) -> Option<&'a str> {
        let field = |path: String| container.fields.get(&path).map(|seen| seen.value.trim());
        let names = (0..container.fields.len()).map_while(|number| Some((number, field(format!("env.{number}.name"))?)));
        let (value, reference) = match names.filter(|(_, own)| *own == name).last() {
            Some((number, _)) => (field(format!("env.{number}.value")), field(format!("env.{number}.valueFrom.fieldRef.fieldPath"))),
            None => {
                let printed = field(format!("env.{name}"))?;
                (Some(printed), printed.split_once("(v1:").map(|(_, path)| path.trim_end_matches(')')))
            }
        };
        match reference {
            Some("status.podIP") => Some(&self.ip.as_ref()?.value),
            Some("spec.nodeName") => Some(&self.node.as_ref()?.value),
            Some("metadata.name") => Some(&self.id.name),
            Some("metadata.namespace") => self.id.namespace.as_deref(),
            Some(_) => None,
            None => value.filter(|value| !value.contains(MASK) && !value.starts_with("<set to")),
        }
    }
}
