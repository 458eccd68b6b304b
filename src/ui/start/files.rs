//! Turns files into inputs, whether they were chosen, dropped or pasted.

use js_sys::Uint8Array;
use porthole_share::incoming::{SHARED_HEAD_LEN, may_be_shared};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, File, FileList};

use crate::ui::context::App;
use crate::ui::start::shared::open_or_add;
use crate::ui::state::msg::Msg;

/// The files of a list, each with its name.
pub(super) fn named_files(list: Option<FileList>) -> Vec<(String, File)> {
    let Some(list) = list else { return Vec::new() };
    (0..list.length()).filter_map(|index| list.get(index)).map(|file| (file.name(), file)).collect()
}

/// Adds files, each with its path. A shared form replaces the session only if it comes by itself, and not in a folder.
pub(super) fn take_files(app: &App, files: Vec<(String, File)>) {
    match files.as_slice() {
        [(path, file)] if !path.contains('/') => {
            let (app, file) = (app.clone(), file.clone());
            spawn_local(async move {
                let content = shared_content(&file).await.unwrap_or_default();
                open_or_add(&app, app.services.vault.keep_file(&file.name(), file), &content);
            });
        }
        _ => app.send(Msg::Offered(files.into_iter().map(|(path, file)| app.services.vault.keep_file(&path, file)).collect())),
    }
}

/// The content of a file that may be a shared form. Any other file is left to the worker, which also reports an unreadable one.
async fn shared_content(file: &File) -> Option<Vec<u8>> {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a size in bytes: a whole number below 2^53")]
    let size = file.size() as u64;
    let head = read(&file.slice_with_i32_and_i32(0, i32::try_from(SHARED_HEAD_LEN).ok()?).ok()?).await?;
    if size <= SHARED_HEAD_LEN {
        return Some(head);
    }
    if may_be_shared(&head, size) { read(file).await } else { None }
}

async fn read(blob: &Blob) -> Option<Vec<u8>> {
    let buffer = JsFuture::from(blob.array_buffer()).await.ok()?;
    Some(Uint8Array::new(&buffer).to_vec())
}
