#![no_main]

use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| porthole_fuzz::below("$ kubectl logs web-1\n", bytes));
