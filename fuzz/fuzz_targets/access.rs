#![no_main]

use libfuzzer_sys::fuzz_target;

// Its seeds are access logs.
fuzz_target!(|bytes: &[u8]| porthole_fuzz::fetched_log(bytes));
