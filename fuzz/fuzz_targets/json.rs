#![no_main]

use libfuzzer_sys::fuzz_target;
use porthole_base::tree::Tree;
use porthole_base::tree::json::{Filter, read};

fuzz_target!(|bytes: &[u8]| {
    if let Ok(text) = std::str::from_utf8(bytes) {
        let mut tree = Tree::default();
        let _ = read(text, 0, 0, Filter::default(), &mut tree);
        porthole_fuzz::below("", bytes);
        porthole_fuzz::below(r#"{"kind":"List","items":[{"kind":"Pod","metadata":{"name":"a"},"spec":"#, bytes);
    }
});
