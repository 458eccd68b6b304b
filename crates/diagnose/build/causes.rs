//! Checks the lists of causes, and resolves the fixes that they replace.

use std::collections::BTreeSet;

use porthole_catalogue::entries::entry;
use porthole_codegen::code::{File, Result, capitalised};

use super::cause::Causes;

/// `texts` are the YAML files of the rules.
pub(crate) fn compile(files: &[File], texts: &[File]) -> Result<Vec<u8>> {
    let mut all = Vec::new();
    let mut replaced = BTreeSet::new();
    for file in files {
        all.extend(file.convert(|mut lists: Vec<Causes>| {
            for list in &mut lists {
                for name in &mut list.replaces {
                    if !replaced.insert(name.clone()) {
                        return Err(format!("two lists replace {name}").into());
                    }
                    *name = template(name, texts).ok_or_else(|| format!("no fix is called {name}"))?;
                }
                complete_causes(list)?;
            }
            Ok(lists)
        })?);
    }
    Ok(postcard::to_vec(&all).map_err(|error| error.to_string())?)
}

fn complete_causes(list: &mut Causes) -> Result<()> {
    for cause in &mut list.causes {
        if cause.cause.iter().chain(cause.fix.iter().filter(|_| list.rule.is_empty())).any(String::is_empty) {
            return Err(format!("{:?} lacks a text", cause.cause).into());
        }
        cause.capitalised = [&cause.cause, &cause.fix].map(|[english, _]| capitalised(english));
    }
    Ok(())
}

fn template(name: &str, texts: &[File]) -> Option<String> {
    let Some((stem, key)) = name.split_once('.') else {
        return Some(entry(name)?.en.fix.to_owned());
    };
    let file: serde_yaml_ng::Value = serde_yaml_ng::from_str(&texts.iter().find(|file| file.stem() == stem)?.text).ok()?;
    Some(file.get("en")?.get(key)?.as_str()?.to_owned())
}
