//! Converts the articles in `crates/explain/src/articles/`. The name of a file is the id of its article.

use serde::Deserialize;

use crate::code::{File, Result, Text, slice};

/// The texts are the fields of `explain::article::Article`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Article {
    name: Text,
    /// Other names in either language, in addition to `name` and the names that kubectl accepts for the kind.
    #[serde(default)]
    synonyms: Vec<String>,
    picture: Text,
    what: Text,
    check: Text,
    without: Text,
}

/// The constants `ARTICLES` and `OTHER_NAMES`.
pub fn articles(files: &[File]) -> Result {
    let mut synonyms = Vec::new();
    let articles = slice(files, |file| {
        file.convert(|it: Article| {
            let id = file.stem();
            if !it.synonyms.is_empty() {
                synonyms.push(format!("({id:?}, &{:?})", it.synonyms));
            }
            let (name, picture, what, check, without) =
                (it.name.code()?, it.picture.code()?, it.what.code()?, it.check.code()?, it.without.code()?);
            Ok(format!("&Article {{ id: {id:?}, name: {name}, picture: {picture}, what: {what}, check: {check}, without: {without} }}"))
        })
    })?;
    let synonyms = slice(synonyms, Ok)?;
    Ok(format!("/// Every article.\npub const ARTICLES: &[&Article] = {articles};\nconst OTHER_NAMES: &[(&str, &[&str])] = {synonyms};\n"))
}
