//! Converts the flag tables in `crates/explain/src/flags/`.

use serde::Deserialize;

use crate::code::{File, Result, required, slice, text};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Flag {
    /// Without dashes.
    name: String,
    /// What the flag sets.
    en: String,
    zh: String,
    /// Whether the flag is boolean.
    #[serde(default)]
    switch: bool,
    /// Given only if all current releases have the same default.
    #[serde(default)]
    default: String,
    /// Remarks on particular values. The first that matches is shown.
    #[serde(default)]
    remarks: Vec<Remark>,
    /// A function below `explain::flags` that judges the value, if `remarks` are not enough.
    judge: Option<String>,
    /// A function below `explain::flags` that judges a command without this flag.
    judge_absence: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Remark {
    /// Without `values`, the remark applies to any value.
    #[serde(default)]
    values: Vec<String>,
    /// `good`, `plain`, `notable` or `bad`.
    verdict: String,
    en: String,
    zh: String,
}

/// A field of a configuration file, with the flag that it corresponds to.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Field {
    component: String,
    #[serde(rename = "field")]
    name: String,
    flag: String,
    default: Option<String>,
}

/// One `Table` constant for each file: `kube-proxy.yaml` gives `KUBE_PROXY`.
pub fn tables(files: &[File]) -> Result {
    let constant = |file: &File| {
        let name = file.stem().replace('-', "_").to_uppercase();
        Ok(format!("const {name}: Table = {};\n", file.convert(|flags: Vec<Flag>| table(&flags))?))
    };
    files.iter().map(constant).collect()
}

fn table(flags: &[Flag]) -> Result {
    let (mut rows, mut judges, mut absences) = (String::new(), Vec::new(), Vec::new());
    for flag in flags {
        let Flag { name, en, zh, default, .. } = flag;
        let key = required("name", name)?;
        text(en, zh).map_err(|error| format!("{name}: {error}"))?;
        // `Table::read` splits this row.
        rows += &format!("{name}\u{1f}{}{default}\u{1f}{en}\u{1f}{zh}\u{1e}", if flag.switch { '!' } else { '=' });
        judges.extend(judge(flag).map_err(|error| format!("{name}: {error}"))?.map(|judge| format!("({key}, {judge})")));
        absences.extend(flag.judge_absence.iter().map(|judge| format!("({key}, {judge})")));
    }
    Ok(format!("Table {{ text: {rows:?}, judges: {}, absences: {} }}", slice(judges, Ok)?, slice(absences, Ok)?))
}

/// The flag's judge: the function that it names, or a closure that selects one of its remarks.
fn judge(flag: &Flag) -> Result<Option<String>> {
    if flag.remarks.is_empty() {
        return Ok(flag.judge.clone());
    }
    if flag.judge.is_some() {
        return Err("give either `remarks` or `judge`".into());
    }
    let (mut arms, mut otherwise) = (String::new(), None);
    for remark in &flag.remarks {
        if otherwise.is_some() {
            return Err("a remark without `values` must be the last".into());
        }
        let opinion = format!("Opinion::{}({})", remark.verdict, text(&remark.en, &remark.zh)?);
        let patterns: Vec<String> = remark.values.iter().map(|value| format!("{value:?}")).collect();
        if patterns.is_empty() {
            otherwise = Some(opinion);
        } else {
            arms += &format!("{} => {opinion}, ", patterns.join(" | "));
        }
    }
    let otherwise = otherwise.as_deref().unwrap_or("None");
    Ok(Some(if arms.is_empty() { format!("|_, _| {otherwise}") } else { format!("|value, _| match value {{ {arms}_ => {otherwise} }}") }))
}

/// A slice of `IrregularField`.
pub fn fields(file: &File) -> Result {
    file.rows(|it: &Field| {
        let (component, name, flag) = (required("component", &it.component)?, required("field", &it.name)?, required("flag", &it.flag)?);
        Ok(format!("IrregularField {{ component: {component}, name: {name}, flag: {flag}, default: {:?} }}", it.default))
    })
}
