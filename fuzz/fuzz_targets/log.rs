#![no_main]

use libfuzzer_sys::fuzz_target;

// The prefix selects the parser for this format.
fuzz_target!(|bytes: &[u8]| {
    if let Ok(text) = std::str::from_utf8(bytes) {
        porthole_fuzz::text(&format!("{}{text}", "$ kubectl logs web-1\n"));
        porthole_fuzz::text(text);
    }
});
