//! The notices of other people's software that is built in, as `scripts/licences.mjs` lists them. A leaf.

/// Of what the page contains.
pub const PAGE: &str = include_str!("../../licences/page.md");

/// Of what the terminal program contains.
pub const PROGRAM: &str = include_str!("../../licences/program.md");

/// A line of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Line<'a> {
    /// The name of a licence; what follows is under it.
    Licence(&'a str),
    /// Crates with their versions, and the notice that they share.
    Crates(&'a str),
    /// A paragraph of the licence.
    Text(&'a str),
}

/// The lines of a list.
pub fn lines(list: &str) -> impl Iterator<Item = Line<'_>> {
    list.lines().filter(|line| !line.is_empty()).map(|line| match (line.strip_prefix("# "), line.strip_prefix("- ")) {
        (Some(name), _) => Line::Licence(name),
        (_, Some(crates)) => Line::Crates(crates),
        _ => Line::Text(line),
    })
}
