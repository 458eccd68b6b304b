//! Converts the tables that recognise the output of other programs and kubectl's tables. Each YAML file describes its keys.

use serde::Deserialize;

use crate::code::{File, Result, required, slice};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Sign {
    program: String,
    lines: Vec<String>,
    #[serde(default)]
    uncertain: bool,
    #[serde(default)]
    through_blanks: bool,
    #[serde(default)]
    continuation_only: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Table {
    resource: String,
    columns: Vec<String>,
    #[serde(default)]
    wide: Vec<String>,
}

/// A slice of `Sign`.
pub fn signs(file: &File) -> Result {
    file.rows(|it: &Sign| {
        let Sign { lines, uncertain, through_blanks, continuation_only, .. } = it;
        let program = required("program", &it.program)?;
        let first = lines.first().and_then(|line| line.chars().next()).ok_or_else(|| format!("{program} has no first line"))?;
        Ok(format!(
            "Sign {{ program: {program}, lines: &{lines:?}, first: {first:?}, uncertain: {uncertain}, \
             through_blanks: {through_blanks}, continuation_only: {continuation_only} }}"
        ))
    })
}

/// A slice of `Printed`.
pub fn columns(file: &File) -> Result {
    let list = |names: &[String]| slice(names, |it| required("columns", it));
    file.rows(|it: &Table| {
        required("columns", &it.columns.concat())?;
        let (resource, always, wide) = (required("resource", &it.resource)?, list(&it.columns)?, list(&it.wide)?);
        Ok(format!("Printed {{ resource: {resource}, always: {always}, wide: {wide} }}"))
    })
}
