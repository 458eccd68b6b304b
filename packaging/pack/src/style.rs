//! Inlines the `@import` rules of a style sheet, which Trunk does not follow.

use std::io;
use std::path::Path;

use crate::parts::text;

/// The style sheet with each line `@import "file";` replaced by that file.
pub(crate) fn bundle(path: &Path) -> io::Result<String> {
    inline(&text(path)?, |name| bundle(&path.with_file_name(name)))
}

fn inline(sheet: &str, read: impl Fn(&str) -> io::Result<String>) -> io::Result<String> {
    let expand = |line: &str| match line.trim().strip_prefix("@import") {
        None => Ok(format!("{line}\n")),
        Some(rest) => match rest.strip_prefix(" \"").and_then(|it| it.strip_suffix("\";")) {
            Some(name) => read(name),
            // The page's policy would block an import that is left in.
            None => Err(io::Error::other(format!("cannot inline `{line}`: write it as @import \"file.css\"; on its own line"))),
        },
    };
    sheet.lines().map(expand).collect()
}

#[cfg(test)]
mod tests {
    use super::inline;

    #[test]
    fn imports_are_inlined_in_order() {
        let sheet = inline("@import \"a.css\";\n@import \"b/c.css\";\np {}", |name| Ok(format!("/* {name} */\n")));
        assert_eq!(sheet.unwrap(), "/* a.css */\n/* b/c.css */\np {}\n");
    }

    #[test]
    fn any_other_form_of_import_is_an_error() {
        assert!(inline("@import url(a.css) print;", |_| Ok(String::new())).is_err());
    }
}
