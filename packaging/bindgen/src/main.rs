//! `wasm-bindgen` with only the options that the page needs. The official program also compiles a test runner with a web server and TLS.

use std::error::Error;

use clap::{Arg, ArgAction, Command};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments = Command::new("wasm-bindgen")
        .version(wasm_bindgen_shared::version())
        .arg(Arg::new("module").required(true))
        .arg(Arg::new("target").long("target").required(true).value_parser(["no-modules"]))
        .arg(Arg::new("out-dir").long("out-dir").required(true))
        .arg(Arg::new("out-name").long("out-name").required(true))
        .arg(Arg::new("no-typescript").long("no-typescript").action(ArgAction::SetTrue))
        .get_matches();
    let value = |name| arguments.get_one::<String>(name).map_or("", String::as_str);
    let mut bindgen = Bindgen::new();
    bindgen.input_path(value("module")).out_name(value("out-name")).no_modules(true)?;
    bindgen.omit_default_module_path(false).typescript(false);
    Ok(bindgen.generate(value("out-dir"))?)
}
