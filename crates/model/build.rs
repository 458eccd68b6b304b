//! Checks and embeds the descriptions of known components.

use std::process::ExitCode;

use porthole_codegen::code::Result;
use porthole_codegen::components;
use porthole_codegen::files::{read_folder, write};

fn main() -> ExitCode {
    porthole_codegen::exit_code(generate())
}

fn generate() -> Result<()> {
    let (products, records) = components::compile(&read_folder("src/components")?)?;
    write("products.rs", products)?;
    write("records.rs", records)
}
