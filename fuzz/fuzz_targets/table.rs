#![no_main]

use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| porthole_fuzz::below("NAMESPACE   NAME   READY   STATUS   RESTARTS   AGE\n", bytes));
