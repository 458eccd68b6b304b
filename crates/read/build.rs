//! Checks and embeds the tables by which outputs are recognised.

use std::process::ExitCode;

use porthole_codegen::code::Result;
use porthole_codegen::files::{read, write};
use porthole_codegen::recognition;

fn main() -> ExitCode {
    porthole_codegen::exit_code(generate())
}

fn generate() -> Result<()> {
    write("signs.rs", recognition::signs(&read("src/parse/formats/foreign/signs.yaml")?)?)?;
    write("columns.rs", recognition::columns(&read("src/parse/table/columns.yaml")?)?)
}
