//! Joins the practice clusters into one text, which compresses well because they are similar. `crates/teach/src/gallery.rs` splits it again.

use std::path::Path;
use std::{fs, io};

use crate::parts::text;

/// Joins the stories of a folder. Each is a subfolder with `story.txt` and `outputs.txt`.
pub(crate) fn join(folder: &Path) -> io::Result<String> {
    let mut folders: Vec<_> = fs::read_dir(folder)?.map(|it| Ok(it?.path())).collect::<io::Result<_>>()?;
    folders.sort();
    let mut stories = Vec::new();
    for story in folders.iter().filter(|it| it.join("story.txt").is_file()) {
        let name = story.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let repaired =
            Some(story.join("repaired.txt")).filter(|path| path.is_file()).map(|path| text(&path)).transpose()?.unwrap_or_default();
        stories.push([name, text(&story.join("story.txt"))?, text(&story.join("outputs.txt"))?, repaired].join("\u{1e}"));
    }
    Ok(stories.join("\u{1f}"))
}
