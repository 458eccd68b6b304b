//! Binary data as an HTML element. `packaging/boot/unpack.js` reads it back.

use std::io::{self, Write};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use lzma_rust2::{LzmaOptions, LzmaWriter};

/// Data that is ready to go into the page.
#[derive(Debug)]
pub(crate) struct Embedded {
    pub(crate) base64: String,
    compressed: bool,
}

impl Embedded {
    /// Encodes the bytes, as a `.lzma` file if `compressed`. Debug builds skip the compression, which would delay every reload.
    pub(crate) fn new(bytes: &[u8], compressed: bool) -> io::Result<Self> {
        let base64 = if compressed { STANDARD.encode(lzma(bytes)?) } else { STANDARD.encode(bytes) };
        Ok(Self { base64, compressed })
    }

    /// A script element that holds the data and does not run.
    pub(crate) fn element(&self, id: &str) -> String {
        let raw = if self.compressed { "" } else { " data-uncompressed" };
        format!("<script type=\"text/plain\" id=\"{id}\"{raw}>{}</script>", self.base64)
    }
}

fn lzma(bytes: &[u8]) -> io::Result<Vec<u8>> {
    // Neither WebAssembly nor text is aligned, so the position of a byte predicts nothing (`pb`), and the previous byte a lot (`lc`).
    let options = LzmaOptions { lc: 4, pb: 0, ..LzmaOptions::with_preset(6) };
    let mut encoder = LzmaWriter::new_use_header(Vec::new(), &options, Some(bytes.len() as u64))?;
    encoder.write_all(bytes)?;
    encoder.finish()
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use base64::Engine;
    use lzma_rust2::LzmaReader;

    use super::{Embedded, STANDARD};

    #[test]
    fn compressed_data_round_trips() {
        let module: Vec<u8> = (0..=255).cycle().take(10_000).collect();
        let packed = STANDARD.decode(Embedded::new(&module, true).unwrap().base64).unwrap();
        let mut unpacked = Vec::new();
        LzmaReader::new_mem_limit(packed.as_slice(), u32::MAX, None).unwrap().read_to_end(&mut unpacked).unwrap();
        assert_eq!(unpacked, module);
    }

    #[test]
    fn uncompressed_data_is_marked() {
        let element = Embedded::new(b"\0asm", false).unwrap().element("wasm");
        assert_eq!(element, "<script type=\"text/plain\" id=\"wasm\" data-uncompressed>AGFzbQ==</script>");
    }
}
