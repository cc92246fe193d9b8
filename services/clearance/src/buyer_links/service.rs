//! Use cases of the links that show one car to its buyer.

mod downloads;

use std::sync::Arc;

use time::Duration;
use tongguan_access::Caller;
use tongguan_certificate::{Digest, HexBytes};
use tongguan_storage::Instant;
use tongguan_vocabulary::{Clock, FieldFault, Ids, Tenant};
use uuid::Uuid;

pub(crate) use self::downloads::BuyerFile;
use super::store::{BuyerLink, BuyerLinkStore, LinkHandover};
use crate::buyer_links::error::LinkError;
use crate::cases::error::CaseError;
use crate::cases::service::Cases;
use crate::cases::service::findings::{Disclosure, evidence_for_exporter};
use crate::cases::service::judge::Judge;
use crate::cases::service::rights::{ensure_exporter_of_record, ensure_visible};
use crate::certificates::service::Certificates;
use crate::certificates::service::sources::Background;
use crate::certificates::service::standing::CertifiedCar;
use crate::certificates::store::IssuedCertificate;
use crate::domain::buyer_links::Downloads;
use crate::domain::cases::evidence::GatheredEvidence;
use crate::domain::cases::sale::SoldCars;
use crate::domain::cases::sources::Basis;
use crate::domain::cases::{Case, State};
use crate::domain::certificates::caveats::Caveats;
use crate::domain::trade::Stage;
use crate::domain::trade::buyer::BuyerId;
use crate::error::Error;
use crate::papers::service::Papers;
use crate::papers::service::for_buyers::CarDescription;
use crate::peers::{ChargeEstimate, PeerClients, default_on_outage};
use crate::trade::error::TradeError;
use crate::trade::service::{Car, Trade};
use crate::trade::store::lists::CarFilter;

/// Most links of one car.
const MAX_LINKS: usize = 100;
/// Length of a secret, in random bytes.
const SECRET_BYTES: usize = 24;

/// A request for a link.
pub(crate) struct NewBuyerLink {
    pub(crate) case_id: Uuid,
    pub(crate) language: String,
    pub(crate) without_charges: bool,
    pub(crate) downloads: Downloads,
    pub(crate) lifetime: Duration,
}

/// The records from which the buyer's view of a car is built.
pub(crate) struct BuyerView {
    pub(crate) tenant: Tenant,
    /// `None` for the exporter's preview.
    pub(crate) expires_at: Option<Instant>,
    pub(crate) language: String,
    pub(crate) case: Case,
    pub(crate) exporter_name: String,
    pub(crate) stage: Stage,
    pub(crate) gathered: GatheredEvidence,
    pub(crate) charges: Option<ChargeEstimate>,
    pub(crate) certificate: Option<IssuedCertificate>,
    pub(crate) background: Option<Background>,
    /// That of the certificate, or of the decision once it permits the export.
    pub(crate) basis: Option<Basis>,
    pub(crate) caveats: Caveats,
    pub(crate) disclosure: Disclosure,
    pub(crate) description: CarDescription,
    pub(crate) files: Vec<BuyerFile>,
    pub(crate) unreachable: Vec<&'static str>,
}

/// The use cases of buyers' links.
pub(crate) struct BuyerLinks {
    pub(crate) store: BuyerLinkStore,
    pub(crate) cases: Arc<Cases>,
    pub(crate) certificates: Arc<Certificates>,
    pub(crate) trade: Arc<Trade>,
    pub(crate) papers: Arc<Papers>,
    pub(crate) peers: PeerClients,
    pub(crate) judge: Arc<Judge>,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
}

impl BuyerLinks {
    /// Fails unless the caller is the car's exporter.
    pub(crate) async fn read_car_for_new_link(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Car, Error> {
        let car = self.trade.read_car(&caller.tenant, id).await?;
        ensure_visible(caller, &car.case)?;
        ensure_exporter_of_record(caller, &car.case.exporter.code)?;
        Ok(car)
    }

    /// The secret of a link whose request can be repeated. The stored `seed` gives it only with the master key of documents.
    /// Without that key, and for a colleague, a repeat gets another.
    pub(crate) async fn derive_secret(&self, caller: &Caller, seed: &str) -> Result<String, Error> {
        let files = &self.trade.files;
        if !files.archive.can_keep_secrets(&files.store.db).await? {
            return generate_secret();
        }
        let vault = files.archive.open_vault(&files.store.db).await?;
        let digest = vault
            .digest(&format!("buyer link {seed} {}", caller.subject))
            .await?;
        Ok(Digest::of(&digest).to_string()[..2 * SECRET_BYTES].to_owned())
    }

    /// Creates the link with this secret, unless a repeated request has. Only the hash of the secret is stored.
    pub(crate) async fn create_buyer_link(
        &self,
        caller: &Caller,
        Car { case, trade }: Car,
        request: NewBuyerLink,
        secret: &str,
    ) -> Result<BuyerLink, Error> {
        if let Some(link) = self
            .store
            .find_buyer_link_by_secret(&hash_secret(secret))
            .await?
        {
            return Ok(link);
        }

        let links = self.store.list_buyer_links(&caller.tenant, case.id).await?;
        if links.len() >= MAX_LINKS {
            let description = format!("has more than {MAX_LINKS} links");
            return Err(Error::invalid_field(
                "case_id",
                FieldFault::limit_reached(MAX_LINKS, description),
            ));
        }

        let now = self.clock.now();
        let mut link = BuyerLink {
            tenant_id: caller.tenant.clone(),
            id: self.ids.next(),
            case_id: case.id,
            language: request.language,
            without_charges: request.without_charges,
            created_at: Instant(now),
            expires_at: Instant(now + request.lifetime),
            withdrawn_at: None,
            created_by: caller.subject.clone(),
            handed_over_to: String::new(),
            downloads: request.downloads,
            buyer: String::new(),
            stored_buyer_id: None,
            is_of_former_buyer: false,
        };
        link.assign_to_buyer(&trade.terms_of_sale());

        self.store
            .insert_buyer_link(&link, &hash_secret(secret))
            .await?;
        Ok(link)
    }

    pub(crate) async fn list_buyer_links(
        &self,
        caller: &Caller,
        case_id: Uuid,
    ) -> Result<Vec<BuyerLink>, Error> {
        let car = self.trade.read_car(&caller.tenant, case_id).await?;
        ensure_visible(caller, &car.case)?;

        let sales = self
            .cases
            .store
            .read_sales_of_car(&caller.tenant, &car.case)
            .await?;
        let case_ids = self
            .cases
            .callers
            .retain_visible_to_agent(caller, sales.cases_of_sale(case_id), |id| *id)
            .await?;

        // An authority's officer may read the case, but gets none of its exporter's links.
        let mut links = Vec::new();
        for id in case_ids.into_iter().rev() {
            links.extend(
                self.store
                    .list_buyer_links(caller.home_tenant(), id)
                    .await?,
            );
        }

        let sale = self
            .follow_sale(&caller.tenant, car, &sales)
            .await?
            .trade
            .terms_of_sale();
        for link in &mut links {
            link.compare_buyer(&sale);
        }
        Ok(links)
    }

    /// Withdraws a buyer's link, so that it no longer shows the car. Only the exporter may do so.
    pub(crate) async fn withdraw_buyer_link(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<BuyerLink, Error> {
        let link = self.store.find_buyer_link(&caller.tenant, id).await?;
        let not_found = || Error::from(TradeError::RecordNotFound { kind: "link" });
        let mut link = link.ok_or_else(not_found)?;
        // The earlier cases of a sale keep a credit code that was corrected since.
        let linked = self.trade.read_car(&caller.tenant, link.case_id).await?;
        let sales = self
            .cases
            .store
            .read_sales_of_car(&caller.tenant, &linked.case)
            .await?;
        let case = match self
            .cases
            .get_case(caller, sales.current_case(link.case_id))
            .await
        {
            Err(error) if let Some(CaseError::NotFound { .. }) = error.downcast_ref() => {
                return Err(not_found());
            }
            case => case?,
        };
        ensure_exporter_of_record(caller, &case.exporter.code)?;

        let now = self.clock.now();
        self.store.withdraw_buyer_link(&link, now).await?;
        link.withdrawn_at = link.withdrawn_at.or(Some(Instant(now)));
        Ok(link)
    }

    /// The car in the current case of its sale.
    async fn follow_sale(&self, tenant: &Tenant, car: Car, sales: &SoldCars) -> Result<Car, Error> {
        let current = sales.current_case(car.case.id);
        if current == car.case.id {
            return Ok(car);
        }
        let later = self.trade.read_car(tenant, current).await?;

        // Without a contract, only the buyer shows that the later case is meant for the same reader.
        let buyer = car.trade.terms_of_sale().buyer_id();
        let is_same_reader = car.trade.contract.is_some()
            || buyer.is_some() && buyer == later.trade.terms_of_sale().buyer_id();
        Ok(if is_same_reader { later } else { car })
    }

    /// Ends the links of a case that were made for one buyer, or all. Returns the buyers whom they had.
    pub(crate) async fn erase_buyer(
        &self,
        tenant: &Tenant,
        case_id: Uuid,
        only: Option<BuyerId>,
    ) -> Result<Vec<BuyerId>, Error> {
        let mut links = self.store.list_buyer_links(tenant, case_id).await?;
        links.retain(|link| only.is_none() || link.buyer_id() == only);

        for link in &links {
            self.store.end_link(link, self.clock.now()).await?;
        }
        Ok(links.iter().filter_map(BuyerLink::buyer_id).collect())
    }

    /// Passes on the links of a person whose account is removed or reset.
    pub(crate) async fn hand_over_buyer_links(
        &self,
        caller: &Caller,
        handover: &LinkHandover,
    ) -> Result<(), Error> {
        let now = self.clock.now();
        self.store
            .hand_over_buyer_links(&caller.tenant, handover, now)
            .await?;
        Ok(())
    }

    /// Collects what a buyer's link shows about its car. Fails if the secret belongs to no active link. If another service is
    /// down, its part is left out and its name is listed in `unreachable`.
    pub(crate) async fn read_buyer_view(
        &self,
        secret: &str,
        language: Option<String>,
    ) -> Result<BuyerView, Error> {
        let (link, car) = self.open_link(secret).await?;
        let language = language.unwrap_or_else(|| link.language.clone());

        let mut view =
            Box::pin(self.build_view(&link.tenant_id, car, language, !link.without_charges))
                .await?;
        view.files = self.list_files(&link, &view.case, &view.gathered).await?;
        view.expires_at = Some(link.expires_at);
        Ok(view)
    }

    /// Shows the car's exporter what a link with charges and without files would show.
    pub(crate) async fn preview_buyer_view(
        &self,
        caller: &Caller,
        id: Uuid,
        language: String,
    ) -> Result<BuyerView, Error> {
        let car = self.read_car_for_new_link(caller, id).await?;
        Box::pin(self.build_view(&caller.tenant, car, language, true)).await
    }

    async fn build_view(
        &self,
        tenant: &Tenant,
        Car { mut case, trade }: Car,
        language: String,
        with_charges: bool,
    ) -> Result<BuyerView, Error> {
        let id = case.id;
        let staged = self
            .trade
            .find_case_with_stage(tenant, CarFilter::default(), id)
            .await?;
        if case.can_be_submitted() {
            trade.fill_case(&mut case);
        }
        let mut certificates = self
            .trade
            .read_latest_certificates(std::slice::from_ref(&case))
            .await?;

        let mut evidence = self
            .judge
            .read_available_evidence_of(tenant, case.vin)
            .await;
        let mut certified = None;
        if let Some(issued) = certificates.remove(&id) {
            let car = CertifiedCar::new(case.clone(), issued, Some(evidence.clone()));
            certified = Some(self.certificates.apply_standing(tenant, car).await?);
        }

        // During an outage, a body's own report may say otherwise.
        if evidence.unreachable.is_empty() {
            self.judge
                .add_paper_report(tenant, &case, &mut evidence.gathered)
                .await?;
        }
        let disclosure = self
            .cases
            .disclose_car(tenant, &mut case, &mut evidence)
            .await?;
        let mut unreachable = evidence.unreachable;
        let gathered = evidence_for_exporter(evidence.gathered, &case.exporter.code);
        let mut certificate = None;
        let mut background = None;
        let mut caveats = Caveats::default();
        if let Some(car) = certified {
            background = self
                .certificates
                .read_background(tenant, &case, &car.issued, car.current.as_ref())
                .await?;
            caveats = car.list_caveats();
            // The page says that it is incomplete. The other services were asked before.
            if let Some(outage) = car.outage.filter(|_| unreachable.is_empty()) {
                default_on_outage::<()>(Err(outage), "destinations", &mut unreachable);
            }
            certificate = Some(car.issued);
        }

        let basis = match &background {
            _ if matches!(case.state, State::Ready | State::Licensed) => {
                let current = self.cases.store.find_current_judgement(tenant, id).await?;
                self.certificates
                    .read_basis_of_car(tenant, &case, None, current.as_ref())
                    .await?
            }
            Some(background) => Some(background.basis.clone()),
            None => None,
        };

        let charges = if with_charges {
            let estimate = self
                .trade
                .estimate_charges(tenant, &case, &gathered, &language)
                .await;
            default_on_outage(estimate, "destinations", &mut unreachable)
        } else {
            None
        };

        let description = self.papers.describe_car(&case, &trade, &gathered)?;

        let exporter_name = trade
            .company
            .map(|company| company.name_en)
            .filter(|latin_name| language != "zh" && !latin_name.is_empty())
            .unwrap_or_else(|| case.exporter.name.clone());
        Ok(BuyerView {
            tenant: tenant.clone(),
            expires_at: None,
            language,
            case,
            exporter_name,
            stage: staged.stage,
            gathered,
            charges,
            certificate,
            background,
            basis,
            caveats,
            disclosure,
            description,
            files: Vec::new(),
            unreachable,
        })
    }

    /// The active link that has this secret, with its car.
    async fn open_link(&self, secret: &str) -> Result<(BuyerLink, Car), Error> {
        let mut link = self
            .store
            .find_buyer_link_by_secret(&hash_secret(secret))
            .await?
            .ok_or(LinkError::Invalid)?;
        let linked = self.trade.read_car(&link.tenant_id, link.case_id).await?;
        let sales = self
            .cases
            .store
            .read_sales_of_car(&link.tenant_id, &linked.case)
            .await?;
        let car = self.follow_sale(&link.tenant_id, linked, &sales).await?;

        let sale = car.trade.terms_of_sale();
        link.compare_buyer(&sale);
        if !link.is_active(self.clock.now()) {
            return Err(LinkError::Invalid.into());
        }

        if link.buyer.is_empty() && !sale.buyer_name().is_empty() {
            link.assign_to_buyer(&sale);
            self.store.save_buyer(&link).await?;
        }
        Ok((link, car))
    }
}

pub(crate) fn generate_secret() -> Result<String, Error> {
    let mut bytes = [0_u8; SECRET_BYTES];
    aws_lc_rs::rand::fill(&mut bytes).map_err(|_| {
        tongguan_certificate::Error::SignerUnavailable("no random bytes".to_owned())
    })?;
    Ok(HexBytes(bytes).to_string())
}

/// A secret is random and long, so a plain hash is enough to protect it.
fn hash_secret(secret: &str) -> String {
    Digest::of(secret.as_bytes()).to_string()
}
