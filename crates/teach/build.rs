//! Checks and embeds the texts of the lesson.

use std::process::ExitCode;

use porthole_codegen::code::Result;
use porthole_codegen::files::{read, write};
use porthole_codegen::lesson;

fn main() -> ExitCode {
    porthole_codegen::exit_code(generate())
}

fn generate() -> Result<()> {
    write("questions.rs", lesson::questions(&read("src/lesson/questions.yaml")?)?)?;
    write("steps.rs", lesson::steps(&read("src/lesson/steps.yaml")?)?)
}
