//! Checks the YAML files below `src/`, and converts them to what the library embeds.

use std::process::ExitCode;

use porthole_codegen::code::Result;
use porthole_codegen::files::{read, write};
use porthole_codegen::lesson;

fn main() -> ExitCode {
    porthole_codegen::exit_code(generate())
}

fn generate() -> Result<()> {
    write("questions.rs", lesson::questions(&read("src/teach/lesson/questions.yaml")?)?)?;
    write("steps.rs", lesson::steps(&read("src/teach/lesson/steps.yaml")?)?)
}
