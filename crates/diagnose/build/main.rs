//! Checks and embeds the texts of the rules and the lists of causes.

use std::path::Path;
use std::process::ExitCode;

use porthole_codegen::code::Result;
use porthole_codegen::files::{read_folder, read_tree, write};
use porthole_codegen::texts;

#[path = "../src/cause.rs"]
mod cause;
mod causes;

fn main() -> ExitCode {
    porthole_codegen::exit_code(generate())
}

fn generate() -> Result<()> {
    let mut files = read_tree(Path::new("src"))?;
    files.retain(|file| !file.path.starts_with("src/causes"));
    write("causes.bin", causes::compile(&read_folder("src/causes")?, &files)?)?;
    write("texts.rs", texts::modules("src", &files)?)
}
