#![no_main]

use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| porthole_fuzz::below("apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n", bytes));
