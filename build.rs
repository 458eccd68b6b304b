//! Checks the YAML files below `src/`, and converts them to what the library embeds.

use std::process::ExitCode;

use porthole_codegen::code::Result;
use porthole_codegen::files::{read, read_folder, write};
use porthole_codegen::{articles, flags, glossary, lesson, purposes};

fn main() -> ExitCode {
    porthole_codegen::exit_code(generate())
}

fn generate() -> Result<()> {
    write("articles.rs", articles::articles(&read_folder("src/explain/articles")?)?)?;
    write("flags.rs", flags::tables(&read_folder("src/explain/flags/tables")?)?)?;
    write("fields.rs", flags::fields(&read("src/explain/flags/fields.yaml")?)?)?;
    write("glossary.rs", glossary::entries(&read("src/explain/glossary.yaml")?)?)?;
    write("purposes.rs", purposes::rows(&read("src/explain/purposes.yaml")?)?)?;
    write("questions.rs", lesson::questions(&read("src/teach/lesson/questions.yaml")?)?)?;
    write("steps.rs", lesson::steps(&read("src/teach/lesson/steps.yaml")?)?)
}
