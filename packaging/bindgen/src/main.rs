//! `wasm-bindgen` with only the options that the page needs. The official program also compiles a test runner with a web server and TLS.

use std::error::Error;
use std::io::{Write, stdout};

use lexopt::prelude::*;
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let mut bindgen = Bindgen::new();
    bindgen.omit_default_module_path(false);
    let mut out_dir = None;
    let mut arguments = lexopt::Parser::from_env();
    while let Some(argument) = arguments.next()? {
        match argument {
            Long("version") => return Ok(writeln!(stdout(), "wasm-bindgen {}", wasm_bindgen_shared::version())?),
            Long("target") => {
                if arguments.value()? != "no-modules" {
                    return Err("only --target no-modules is supported; install wasm-bindgen-cli for others".into());
                }
                bindgen.no_modules(true)?;
            }
            Long("out-dir") => out_dir = Some(arguments.value()?),
            Long("out-name") => _ = bindgen.out_name(&arguments.value()?.string()?),
            Long("no-typescript") => _ = bindgen.typescript(false),
            Value(module) => _ = bindgen.input_path(module),
            _ => return Err(argument.unexpected().into()),
        }
    }
    Ok(bindgen.generate(out_dir.ok_or("--out-dir is missing")?)?)
}
