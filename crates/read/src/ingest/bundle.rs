//! Packs several texts into a tar, which [`unpack`](crate::ingest::unpack) reads again under the same names.

use std::io;

use tar::{Builder, Header};

/// The tar of these files, given as name and text.
pub fn bundle<'a>(files: impl IntoIterator<Item = (&'a str, &'a str)>) -> io::Result<Vec<u8>> {
    let mut builder = Builder::new(Vec::new());
    for (name, text) in files {
        // In a pax record, any name stays as it is. The library would refuse some in the header.
        builder.append_pax_extensions([("path", name.as_bytes())])?;
        let mut header = Header::new_ustar();
        header.set_size(text.len() as u64);
        header.set_cksum();
        builder.append(&header, text.as_bytes())?;
    }
    builder.into_inner()
}

#[cfg(test)]
mod tests {
    use std::ops::ControlFlow;

    use super::*;
    use crate::ingest::unpack::{Limits, unpack};

    #[test]
    fn the_files_are_unpacked_under_their_names() {
        let long = "a/long/path/".repeat(12) + "节点.txt";
        let files = [("pods.txt", "NAME READY\n"), ("empty", ""), (long.as_str(), "日志"), ("last", &"x".repeat(1_024))];
        let mut found = Vec::new();
        let refused = unpack("x", &bundle(files).unwrap(), Limits::default(), &mut |file| {
            found.push((file.path, io::read_to_string(file.content).unwrap()));
            ControlFlow::Continue(())
        });
        assert_eq!((found, refused), (files.map(|(name, text)| (format!("x/{name}"), text.to_owned())).to_vec(), vec![]));
    }
}
