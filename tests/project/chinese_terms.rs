//! The Chinese texts keep to the glossary.

use std::fs::read_to_string;

use crate::support::source::files;

const GLOSSARY: &str = "docs/chinese.md";

#[test]
fn no_text_has_a_word_that_the_glossary_replaces() {
    let glossary = read_to_string(GLOSSARY).unwrap();
    let avoided: Vec<&str> =
        glossary.lines().filter_map(|row| row.split('|').nth(3)).skip(2).flat_map(|cell| cell.trim().split('、')).collect();
    assert!(avoided.contains(&"遮盖"), "{avoided:?}");
    let paths = [("src", "rs"), ("crates", "rs"), ("crates", "yaml"), ("docs", "md"), ("gallery", "txt")]
        .into_iter()
        .flat_map(|(folder, ending)| files(folder, ending));
    let mut found = Vec::new();
    for path in paths.chain(["README.zh-CN.md".into()]).filter(|path| !path.ends_with(GLOSSARY)) {
        let text = read_to_string(&path).unwrap();
        for line in text.lines().filter(|line| !line.is_ascii() && !line.contains("synonyms: [") && !line.contains("words: [")) {
            found.extend(avoided.iter().filter(|word| line.contains(**word)).map(|word| format!("{}: {word}", path.display())));
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}
