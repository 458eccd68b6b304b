//! Checks and embeds the articles, the flags, the glossary and the purposes of calls.

use std::process::ExitCode;

use porthole_codegen::code::Result;
use porthole_codegen::files::{read, read_folder, write};
use porthole_codegen::{articles, flags, glossary, purposes};

fn main() -> ExitCode {
    porthole_codegen::exit_code(generate())
}

fn generate() -> Result<()> {
    write("articles.rs", articles::articles(&read_folder("src/articles")?)?)?;
    write("flags.rs", flags::tables(&read_folder("src/flags/tables")?)?)?;
    write("fields.rs", flags::fields(&read("src/flags/fields.yaml")?)?)?;
    write("glossary.rs", glossary::entries(&read("src/glossary.yaml")?)?)?;
    write("purposes.rs", purposes::rows(&read("src/purposes.yaml")?)?)
}
