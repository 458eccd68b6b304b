//! Names of objects, as `kubectl get -o name` prints them. They are only counted.
//!
//! ```text
//! pod/web-1
//! deployment.apps/web
//! ```

use porthole_base::kind::plural;
use porthole_base::phrase;
use porthole_base::strings::is_name;

use crate::ingest::window::Lookahead;
use crate::parse::format::Context;
use crate::parse::formats::can_i::{Shape, Shapes};

/// Names of objects.
pub(crate) const FORMAT: Shapes = Shapes(&[Shape {
    begins,
    goes_on: |line| object(line).is_some(),
    counts: |_| true,
    format: "table",
    words: |n| phrase!("{n} object ‹name|names›", "对象名称：{n} 个", n = n),
}]);

fn begins(look: Lookahead<'_>, context: &Context) -> bool {
    let known = |at: usize| {
        object(look.text(at)).is_some_and(|(kind, name)| {
            let resource = plural(kind);
            // Custom resources are accepted if the command names them: `certificate.cert-manager.io` for `get certificates`.
            let requested = || context.resource().zip(kind.split('.').next()).is_some_and(|(plural, bare)| plural.starts_with(bare));
            // Paths such as `service/main.go` are not services.
            resource != kind && (resource != "services" || !name.contains('.')) || requested()
        })
    };
    // Without the command, one such line is not enough.
    known(0) && (context.asked.verb == "get" || known(1))
}

/// Kind and name, if the line consists of nothing else.
fn object(line: &str) -> Option<(&str, &str)> {
    let (kind, name) = line.trim().split_once('/')?;
    let plain = !kind.is_empty() && kind.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || matches!(c, '.' | '-'));
    // Names of roles may contain colons.
    (plain && name.split(':').all(is_name)).then_some((kind, name))
}
