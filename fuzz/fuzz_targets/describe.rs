#![no_main]

use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| porthole_fuzz::below("Name:         web-1\nNamespace:    shop\n", bytes));
