//! Reads the forms of a page, and sends them as a browser would, or with wrong values.

use reqwest::{Response, Url};

use super::page::{find_raw_texts, unescape};
use crate::browser::{Session, find_attribute, list_invalid_fields};

const PDF: &str = "%PDF-1.4\n1 0 obj\n<< /Type /Catalog >>\nendobj\ntrailer\n<< /Root 1 0 R >>\nstartxref\n0\n%%EOF\n";

#[derive(Default)]
pub(crate) struct PageForm {
    pub(crate) action: String,
    fields: Vec<(String, String)>,
    /// The names of the controls into which a person types, and of those for files.
    pub(super) typed: Vec<String>,
    files: Vec<String>,
}

/// The forms that change something, each with its first button pressed.
pub(crate) fn list_forms(html: &str, own_path: &str) -> Vec<PageForm> {
    html.split("<form")
        .skip(1)
        .filter_map(|rest| {
            let (tag, content) = rest.split_once("</form>")?.0.split_once('>')?;
            let action = unescape(find_attribute(tag, "action").unwrap_or(own_path));
            (find_attribute(tag, "method")? == "post").then(|| PageForm::read(action, content))
        })
        .collect()
}

fn write_part(name: &str, file: &str, content: &str) -> String {
    format!("--part\r\ncontent-disposition: form-data; name=\"{name}\"{file}\r\n\r\n{content}\r\n")
}

impl PageForm {
    fn read(action: String, content: &str) -> Self {
        let mut form = Self {
            action,
            ..Self::default()
        };
        let mut select = "";

        for (tag, _) in content
            .split('<')
            .filter_map(|element| element.split_once('>'))
        {
            let name = find_attribute(tag, "name").unwrap_or_default();
            let value = unescape(find_attribute(tag, "value").unwrap_or_default());
            match (tag.split(' ').next().unwrap(), find_attribute(tag, "type")) {
                ("select", _) => select = name,
                ("option", _) if tag.contains(" selected") || !form.has(select) => {
                    form.set(select, &value);
                }
                ("input", Some("file")) => form.files.push(name.to_owned()),
                ("input", Some("checkbox" | "radio"))
                    if !tag.contains(" checked") && !tag.contains(" required") => {}
                ("input", Some("checkbox" | "radio" | "hidden" | "password")) => {
                    form.fields.push((name.to_owned(), value));
                }
                ("input" | "textarea", _) => {
                    form.set(name, &value);
                    form.typed.push(name.to_owned());
                }
                ("button", _) if !name.is_empty() && !form.has(name) => form.set(name, &value),
                _ => {}
            }
        }
        form
    }

    fn has(&self, name: &str) -> bool {
        self.fields.iter().any(|(field, _)| field == name)
    }

    pub(crate) fn set(&mut self, name: &str, value: &str) {
        self.fields.retain(|(field, _)| field != name);
        self.fields.push((name.to_owned(), value.to_owned()));
    }

    pub(crate) async fn send(&self, session: &Session) -> Response {
        if self.files.is_empty() {
            let encoded = Url::parse_with_params("form:", &self.fields).unwrap();
            return session.post(&self.action, encoded.query().unwrap()).await;
        }

        let file = write_part(&self.files[0], "; filename=\"scan.pdf\"", PDF);
        self.send_parts(session, file).await
    }

    /// Sends a form that takes files, with none chosen.
    pub(crate) async fn send_without_file(&self, session: &Session) -> Response {
        self.send_parts(session, String::new()).await
    }

    async fn send_parts(&self, session: &Session, file_part: String) -> Response {
        let body: String = self
            .fields
            .iter()
            .map(|(name, value)| write_part(name, "", value))
            .chain([file_part])
            .collect();
        session
            .post_body(
                &self.action,
                "multipart/form-data; boundary=part",
                &(body + "--part--\r\n"),
            )
            .await
    }

    /// Types a text that no field takes. The form must come back with that text, and with a Chinese sentence at a field.
    pub(super) async fn find_faults_of_refusal(mut self, session: &Session) -> Vec<String> {
        /// With more, the form would be too large.
        const MAX_WRONG_FIELDS: usize = 6;
        let wrong_value = format!("?\u{1}{}", "?".repeat(2_100));
        for name in self.typed.clone().iter().take(MAX_WRONG_FIELDS) {
            self.set(name, &wrong_value);
        }

        let response = self.send(session).await;
        let status = response.status();
        let html = response.text().await.unwrap();

        let mut faults = find_raw_texts(&html);
        if !status.is_client_error() {
            faults.push(format!("answers a wrong value with {status}"));
        } else if !html.contains(&wrong_value) {
            faults.push(format!("loses what was typed, with {status}"));
        } else if list_invalid_fields(&html).is_empty() {
            faults.push(format!("marks no field, with {status}"));
        }
        faults
    }
}
