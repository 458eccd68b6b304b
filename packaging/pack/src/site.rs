//! Writes the installable site: the page, its manifest, and a service worker for offline use.

use std::path::Path;
use std::{fs, io};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use crate::page::fill;
use crate::parts::text;
use crate::policy::hash;

/// The icons, with their MIME types.
const ICONS: [(&str, &str); 3] = [("icon.svg", "image/svg+xml"), ("icon-512.png", "image/png"), ("icon-maskable.png", "image/png")];

/// Writes `page`, and the manifest and service worker from `source`, into `folder`.
pub(crate) fn write(source: &Path, page: &str, folder: &Path) -> io::Result<()> {
    let mut manifest = text(&source.join("manifest.webmanifest"))?;
    for (name, kind) in ICONS {
        // Icons are inlined, because the page's policy also applies to them and forbids images from a server.
        let icon = STANDARD.encode(fs::read(source.join(name))?);
        manifest = fill(&manifest, name, &format!("data:{kind};base64,{icon}"))?;
    }
    let files = format!("'./': '{}', 'manifest.webmanifest': '{}'", hash(page.as_bytes()), hash(manifest.as_bytes()));
    // Any change of a file changes the list, which makes it a new service worker for the browser.
    let worker = fill(&text(&source.join("service-worker.js"))?, "/* pack:files */", &files)?;
    fs::create_dir_all(folder)?;
    fs::write(folder.join("index.html"), page)?;
    fs::write(folder.join("manifest.webmanifest"), manifest)?;
    fs::write(folder.join("service-worker.js"), worker)
}
