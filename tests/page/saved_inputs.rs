//! Inputs that the page has saved give the same report when they are loaded again.

use std::io::Write as _;

use flate2::Compression;
use flate2::write::GzEncoder;
use porthole::ui::worker::storable::storable;
use porthole_session::Session;

use crate::support::parallel;
use crate::support::{blocks, corpus, seed, session, story};

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

/// The inputs as the page has them after a reload: their storable form, compressed by the browser.
fn again(session: &Session, inputs: &[(String, Vec<u8>)]) -> Vec<(String, Vec<u8>)> {
    let stored = |at: usize| gzip(&storable(session, at).expect("it is small"));
    inputs.iter().enumerate().map(|(at, (name, _))| (name.clone(), stored(at))).collect()
}

fn check(what: &str, inputs: &[(String, Vec<u8>)]) {
    let mut first = session(inputs);
    let report = first.analyze();
    let mut second = session(&again(&first, inputs));
    let reread = second.analyze();
    assert!(report.understood(), "{what}: there is something to compare");
    assert_eq!(blocks(&reread), blocks(&report), "{what}");
    assert_eq!(story(&second, &reread), story(&first, &report), "{what}");
}

#[test]
fn files_and_pastes_are_read_as_before() {
    check("seed", &seed());
    parallel::for_each(std::fs::read_dir("tests/corpus/real").unwrap(), |entry| {
        let name = entry.unwrap().file_name().into_string().unwrap();
        if name != "mangled" && name != "25-client-errors" {
            check(&name, &corpus(&format!("real/{name}")));
        }
    });
}

#[test]
fn an_archive_keeps_its_file_names() {
    let mut tar = tar::Builder::new(Vec::new());
    for (name, bytes) in seed() {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        tar.append_data(&mut header, format!("outputs/{name}"), bytes.as_slice()).unwrap();
    }
    let tar = tar.into_inner().unwrap();
    check("a tar", &[("dump.tar".to_owned(), tar.clone())]);
    check("a tar in gzip", &[("dump.tar.gz".to_owned(), gzip(&tar))]);
}

#[test]
fn other_encodings_and_compressed_files_are_read_as_before() {
    let (_, pods) = seed().pop().unwrap();
    let text = String::from_utf8(pods.clone()).unwrap();
    let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    check("gzip", &[("pods.txt.gz".to_owned(), gzip(&pods))]);
    check("UTF-16", &[("pods.txt".to_owned(), [b"\xFF\xFE".as_slice(), &utf16].concat())]);
    check("Windows", &[("pods.txt".to_owned(), text.replace('\n', "\r\n").into_bytes())]);
}

#[test]
fn binary_input_is_not_stored_and_oversized_input_is_refused() {
    let large = "I1123 23:55:00.000001 1 controller.go:42] \"Something was written\"\n".repeat(1_100_000);
    let inputs = [("shot.png".to_owned(), b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR".to_vec()), ("large.log".to_owned(), large.into_bytes())];
    let mut session = session(&inputs);
    session.analyze();
    assert_eq!(storable(&session, 0), Some(Vec::new()));
    assert_eq!(storable(&session, 1), None);
    assert_eq!(storable(&session, 2), None, "there is no such input");
}
