//! Sets `cfg(checked)` in debug builds. See `[profile.dev]` in the workspace's `Cargo.toml`.

use std::env;

#[expect(clippy::disallowed_methods, reason = "cargo passes the profile in a variable")]
fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(checked)");
    if env::var("PROFILE").is_ok_and(|profile| profile == "debug") || env::var("CARGO_CFG_DEBUG_ASSERTIONS").is_ok() {
        println!("cargo::rustc-cfg=checked");
    }
}
