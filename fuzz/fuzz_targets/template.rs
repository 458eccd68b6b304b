#![no_main]

use libfuzzer_sys::fuzz_target;

// Errors are counted by their template, so the lines are repeated.
fuzz_target!(|bytes: &[u8]| porthole_fuzz::fetched_log(&[bytes, b"\n", bytes, b"\n", bytes].concat()));
