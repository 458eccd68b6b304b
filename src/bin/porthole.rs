//! Starts the terminal program.

fn main() -> std::process::ExitCode {
    porthole_cli::run()
}
