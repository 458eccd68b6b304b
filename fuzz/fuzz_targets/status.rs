#![no_main]

use libfuzzer_sys::fuzz_target;

const RESOURCE: &str =
    "apiVersion: example.com/v1\nkind: Ledger\nmetadata: {name: main, namespace: shop, generation: 2, uid: a1}\nstatus:\n";

fuzz_target!(|bytes: &[u8]| porthole_fuzz::below(RESOURCE, bytes));
