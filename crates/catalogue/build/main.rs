//! Checks the entries, and embeds them with their index.

use std::process::ExitCode;

use porthole_codegen::code::Result;
use porthole_codegen::files::{read_folder, write};

mod compile;
#[path = "../src/fact.rs"]
mod fact;
#[path = "../src/index.rs"]
mod index;
#[expect(dead_code, unreachable_pub, reason = "only the library searches")]
#[path = "../src/literals.rs"]
mod literals;
#[expect(unreachable_pub, reason = "the library exports these types")]
#[path = "../src/schema.rs"]
mod schema;
mod source;
#[expect(dead_code, reason = "only the library matches patterns")]
#[path = "../src/syntax.rs"]
mod syntax;

fn main() -> ExitCode {
    porthole_codegen::exit_code(generate())
}

fn generate() -> Result<()> {
    let (entries, index) = compile::compile(compile::parse(&read_folder("src/entries")?)?)?;
    write("catalogue.json", entries)?;
    write("catalogue.index", index)
}
