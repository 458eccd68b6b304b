//! xz files. `pods.tar.xz` was made with GNU tar and XZ Utils, and holds `pods.txt` with a pod that is crash-looping.

use crate::support::read;

const ARCHIVE: &[u8] = include_bytes!("pods.tar.xz");

fn problems(bytes: &[u8]) -> String {
    read(bytes).sources.iter().filter_map(|it| Some(it.problem.clone()?.en)).collect()
}

#[test]
fn a_tar_in_an_xz_is_read() {
    let report = read(ARCHIVE);
    assert!(report.sources[0].name.ends_with("/pods.txt"));
    assert_eq!(report.diagnosis.findings[0].rule, "crashloop");
}

#[test]
fn a_cut_or_corrupt_xz_is_reported_as_such() {
    assert!(problems(&ARCHIVE[..ARCHIVE.len() / 2]).contains("truncated"));
    let mut corrupt = ARCHIVE.to_vec();
    corrupt[ARCHIVE.len() / 2] ^= 0xFF;
    assert!(problems(&corrupt).contains("corrupt"));
}
