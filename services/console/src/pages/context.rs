//! The extractors that give a handler its request, the user, and the gateway.

use std::future::ready;
use std::sync::{Arc, OnceLock};

use axum::extract::FromRequestParts;
use http::StatusCode;
use http::request::Parts;
use tongguan_api::clearance::v1::ListCarsRequest;
use tongguan_api::rest::{IdempotentRequest, UnaryRequest};

use super::home::{MarketNameList, market_name_or_code};
use crate::ConsoleState;
use crate::api::{ApiError, GatewayClient, RestCall};
use crate::browser_request::BrowserRequest;
use crate::page::Layout;
use crate::pages::selection::Portion;
use crate::session::random_secret;
use crate::user::User;

/// A request of anybody, with or without a session.
#[derive(Clone)]
pub(crate) struct PublicContext {
    pub(crate) console: Arc<ConsoleState>,
    pub(crate) request: Arc<BrowserRequest>,
}

impl PublicContext {
    /// Asks the gateway whose session this is; `None` if the browser has none.
    pub(crate) async fn identify_user(&self) -> Result<Option<User>, ApiError> {
        if self.request.token.is_empty() {
            return Ok(None);
        }
        self.gateway().get_caller().await.map(Some)
    }

    /// A client that sends the browser's token, if it has one.
    pub(crate) fn gateway(&self) -> GatewayClient {
        self.console
            .api
            .client_for(&self.request, &self.request.token)
    }
}

impl FromRequestParts<()> for PublicContext {
    type Rejection = StatusCode;

    fn from_request_parts(
        parts: &mut Parts,
        (): &(),
    ) -> impl Future<Output = Result<Self, StatusCode>> {
        ready(
            parts
                .extensions
                .remove()
                .ok_or(StatusCode::INTERNAL_SERVER_ERROR),
        )
    }
}

/// A request of a signed-in user.
#[derive(Clone)]
pub(crate) struct PageContext {
    pub(crate) console: Arc<ConsoleState>,
    pub(crate) request: Arc<BrowserRequest>,
    pub(crate) user: User,
    pub(crate) gateway: GatewayClient,
    /// Set if the page has only some of the cars that are ready for its step.
    pub(crate) portion: OnceLock<Portion>,
}

impl FromRequestParts<()> for PageContext {
    type Rejection = StatusCode;

    fn from_request_parts(
        parts: &mut Parts,
        (): &(),
    ) -> impl Future<Output = Result<Self, StatusCode>> {
        ready(
            parts
                .extensions
                .remove()
                .ok_or(StatusCode::INTERNAL_SERVER_ERROR),
        )
    }
}

impl PageContext {
    pub(crate) fn new(public: PublicContext, user: User) -> Self {
        Self {
            gateway: public.gateway(),
            portion: OnceLock::new(),
            console: public.console,
            request: public.request,
            user,
        }
    }

    /// The context for a page about the cars of this exporter. If that is another company, the page offers no exporter's actions.
    pub(crate) fn for_exporter(mut self, credit_code: &str) -> Self {
        let own_code = self.user.own_exporter_code();
        self.user.is_visiting =
            !own_code.is_empty() && !credit_code.is_empty() && own_code != credit_code;
        self
    }

    /// The base of a request that lists cars. An exporter who is also an officer gets only its own.
    pub(crate) fn own_cars_query(&self) -> ListCarsRequest {
        ListCarsRequest {
            exporter_code: self.user.own_exporter_code().to_owned(),
            ..Default::default()
        }
    }

    /// Layout of a page in this section of the console.
    pub(crate) fn layout(&self, section: &'static str) -> Layout {
        Layout {
            portion: self.portion.get().cloned(),
            ..Layout::new(&self.request, Some(self.user.clone()), section)
        }
    }

    /// Names of all markets; empty if they cannot be read now.
    pub(crate) async fn market_names(&self) -> MarketNameList {
        let names = self
            .console
            .names
            .get_or_fetch(&self.gateway, self.request.language);
        names.await.unwrap_or_default()
    }

    /// Name of a market, or its code if the name is unknown.
    pub(crate) async fn market_name(&self, code: &str) -> String {
        market_name_or_code(&self.market_names().await, code).to_owned()
    }

    /// Posts a request that changes something, with an idempotency key derived from the form, so that a second click changes
    /// nothing twice. After an outage, the outcome counts as unknown.
    pub(crate) async fn post_idempotent_change<R: IdempotentRequest>(
        &self,
        request: &R,
    ) -> Result<R::Response, ApiError> {
        self.send_idempotent_call(RestCall::new(request)?).await
    }

    /// Like [`Self::post_idempotent_change`], for a call whose JSON the page has completed.
    pub(crate) async fn send_idempotent_call<R: IdempotentRequest>(
        &self,
        call: RestCall<R>,
    ) -> Result<R::Response, ApiError> {
        let call = call.with_idempotency_key(&self.form_id()?);
        self.gateway
            .send_call(call)
            .await
            .map_err(ApiError::for_change)
    }

    /// Posts a change that has no idempotency key. After an outage, the outcome counts as unknown.
    pub(crate) async fn post_change_without_key<R: UnaryRequest>(
        &self,
        request: &R,
    ) -> Result<R::Response, ApiError> {
        self.gateway
            .call(request)
            .await
            .map_err(ApiError::for_change)
    }

    /// The random id that the sent form got with its page, or a new one if it has none.
    pub(crate) fn form_id(&self) -> Result<String, ApiError> {
        match self.request.field("request") {
            "" => Ok(random_secret()?),
            form_id => Ok(form_id.to_owned()),
        }
    }
}
