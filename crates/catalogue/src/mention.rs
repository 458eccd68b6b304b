//! How Kubernetes names an object in an error: `secret "tls" not found`. Source: kubernetes/apimachinery, `pkg/api/errors`.

/// An object that a message names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mention<'a> {
    pub name: &'a str,
    /// Whether the message says that it does not exist.
    pub is_missing: bool,
}

/// The first object of a resource, such as `secret`, that a message names. Old releases write the resource in the plural.
pub fn mention<'a>(message: &'a str, resource: &str) -> Option<Mention<'a>> {
    message.match_indices(resource).find_map(|(at, _)| {
        let rest = message.get(at + resource.len()..)?;
        let (name, rest) = rest.strip_prefix('s').unwrap_or(rest).strip_prefix(" \"")?.split_once('"')?;
        Some(Mention { name, is_missing: rest.trim_start().starts_with("not found") })
    })
}

/// The resource and the name of the first object that a message says does not exist.
pub fn missing(message: &str) -> Option<(&str, &str)> {
    if let Some((_, listed)) = message.split_once("retrieve some image pull secrets (") {
        return Some(("secret", listed.split([',', ')']).next()?));
    }
    let (before, name) = message.split_once("\" not found")?.0.rsplit_once(" \"")?;
    Some((before.rsplit([' ', '[']).next()?, name))
}

#[cfg(test)]
mod tests {
    use super::{Mention, mention};

    #[test]
    fn the_name_of_a_volume_is_no_resource() {
        let message = "MountVolume.SetUp failed for volume \"secret-files\" : secret \"loom\" not found";
        assert_eq!(mention(message, "secret"), Some(Mention { name: "loom", is_missing: true }));
    }
}
