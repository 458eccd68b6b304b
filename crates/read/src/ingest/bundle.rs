//! Packs several texts into a tar, which [`unpack`](crate::ingest::unpack) reads again under the same names.

const BLOCK: usize = 512;

/// The tar of these files, given as name and text.
pub fn bundle<'a>(files: impl IntoIterator<Item = (&'a str, &'a str)>) -> Vec<u8> {
    let mut out = Vec::new();
    for (name, text) in files {
        // If a name is too long for the header, GNU tar puts it into an entry of its own before the file.
        if name.len() > 100 {
            entry(&mut out, "", b'L', name.as_bytes());
        }
        entry(&mut out, name, b'0', text.as_bytes());
    }
    out.resize(out.len() + 2 * BLOCK, 0);
    out
}

fn entry(out: &mut Vec<u8>, name: &str, kind: u8, content: &[u8]) {
    let mut header = [0; BLOCK];
    let mut field = |at: usize, bytes: &[u8]| {
        header.iter_mut().skip(at).zip(bytes).for_each(|(to, byte)| *to = *byte);
    };
    field(0, name.as_bytes().get(..100).unwrap_or(name.as_bytes()));
    field(124, format!("{:011o}", content.len()).as_bytes());
    // The checksum is computed with its own field as spaces.
    field(148, b"        ");
    field(156, &[kind]);
    field(257, b"ustar\x0000");
    let sum: u32 = header.iter().map(|byte| u32::from(*byte)).sum();
    let sum = format!("{sum:06o}\0");
    header.iter_mut().skip(148).zip(sum.as_bytes()).for_each(|(to, byte)| *to = *byte);
    out.extend_from_slice(&header);
    out.extend_from_slice(content);
    out.resize(out.len().next_multiple_of(BLOCK), 0);
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use super::*;

    #[test]
    fn another_reader_of_tar_finds_the_same_files() {
        let long = "a/long/path/".repeat(12) + "节点.txt";
        let files = [("pods.txt", "NAME READY\n"), ("empty", ""), (long.as_str(), "日志"), ("last", &"x".repeat(1_024))];
        let tar = bundle(files);
        let mut archive = tar::Archive::new(tar.as_slice());
        let read = archive.entries().unwrap().map(|entry| {
            let mut entry = entry.unwrap();
            let name = entry.path().unwrap().to_str().unwrap().to_owned();
            let mut text = String::new();
            entry.read_to_string(&mut text).unwrap();
            (name, text)
        });
        let expected: Vec<_> = files.iter().map(|(name, text)| ((*name).to_owned(), (*text).to_owned())).collect();
        assert_eq!(read.collect::<Vec<_>>(), expected);
    }
}
