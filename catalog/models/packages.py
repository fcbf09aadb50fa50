"""The catalogue: providers, their packages, and immutable versions addressed by digest."""

from __future__ import annotations

from typing import Any
from uuid import UUID

from django.contrib.postgres.indexes import GinIndex
from django.contrib.postgres.search import SearchVectorField
from django.db import models
from django.db.models import F, Func, Value
from django.db.models.functions import Cast, Now

from anywhere.accounts.models import Organization
from anywhere.lib.models import Row


class Provider(Row):
    """An organization's name in the catalogue: it publishes packages and maintains every install of them."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="providers")
    slug = models.SlugField(max_length=40, unique=True)
    name = models.CharField(max_length=80)
    is_repository = models.BooleanField(default=False, db_default=False)  # its packages come from an external index
    verified = models.BooleanField(default=False, db_default=False)  # its identity has been verified
    # The URL of its repository, if that was removed while some of its packages were installed.
    left_url = models.CharField(max_length=500, blank=True, default="", db_default="")
    # Names of repository packages whose public listing an administrator declined. Kept here even while a package is
    # absent, because a package that returns to its repository gets a new row.
    declined = models.JSONField(default=list, db_default=[], blank=True)
    # {package name: path} of a registry's charts. It also outlives them, so that no other chart takes over a name.
    chart_paths = models.JSONField(default=dict, db_default={}, blank=True)

    def __str__(self) -> str:
        return self.slug

    @staticmethod
    def sample_slug(organization_id: UUID) -> str:
        """Return the slug of the provider of an organization's sample. Slugs are unique among all organizations."""
        return f"sample-{organization_id.hex[-8:]}"

    @property
    def is_sample(self) -> bool:
        """Return whether it belongs to the sample project."""
        return self.slug == self.sample_slug(self.organization_id)


class PackageKind(models.TextChoices):
    """What an install creates: one service, or several that are bound to each other."""

    PACKAGE = "package"
    STACK = "stack"


class Listing(models.TextChoices):
    """A package's visibility in the catalogue: its provider's organization, or everybody once approved."""

    ORGANIZATION = "organization"
    REQUESTED = "requested"
    PUBLIC = "public"


class VersionState(models.TextChoices):
    """The lifecycle state that a publisher gives a version. Existing services keep the version in every state."""

    DRAFT = "draft"  # its checks have not passed; its provider's organization sees it
    CHECKED = "checked"  # its provider's organization sees it, and may install it to try it
    LISTED = "listed"
    DEPRECATED = "deprecated"  # installable after a notice that names the successor
    WITHDRAWN = "withdrawn"  # no new installs; the reason says why


INSTALLABLE = (VersionState.LISTED, VersionState.DEPRECATED)  # by anyone who can see the package
UNLISTED = (VersionState.DRAFT, VersionState.CHECKED)  # visible only to the provider's organization


def _words(*texts: Any, weight: str, language: str = "simple") -> Func:
    """Return a weighted search vector of the texts; A is the highest weight, D the lowest."""
    plain = Func(*texts, template="%(expressions)s", arg_joiner=" || ' ' || ", output_field=models.TextField())
    apart = Func(plain, Value("-_./"), Value("    "), function="translate", output_field=models.TextField())
    template = f"setweight(to_tsvector('{language}', %(expressions)s), '{weight}')"
    return Func(apart, template=template, output_field=SearchVectorField())


class Package(Row):
    """Something that can be installed, identified by its provider and name.

    Holds the fields shown on its card. `latest` is null for a repository package until a version is fetched.
    """

    kind = models.CharField(max_length=10, choices=PackageKind.choices, default=PackageKind.PACKAGE)
    provider = models.ForeignKey(Provider, on_delete=models.CASCADE, related_name="packages")
    name = models.SlugField(max_length=100)
    title = models.CharField(max_length=100)
    summary = models.CharField(max_length=300)
    category = models.CharField(max_length=40)
    keywords = models.JSONField(default=list)
    search_text = models.TextField(blank=True)  # additional search terms
    # During an upgrade, the previous portal version writes none of the columns below.
    listing = models.CharField(
        max_length=12, choices=Listing.choices, default=Listing.ORGANIZATION, db_default=Listing.ORGANIZATION
    )
    # The message to the publisher from the portal administrator who declined the last request.
    listing_message = models.CharField(max_length=500, blank=True, default="", db_default="")
    # Whether anyone other than the publisher can install a version of it.
    is_offered = models.BooleanField(default=True, db_default=True)
    latest = models.ForeignKey("Version", null=True, on_delete=models.SET_NULL, related_name="+")
    newest = models.CharField(max_length=100, blank=True, default="", db_default="")
    newest_app_version = models.CharField(max_length=100, blank=True, default="", db_default="")
    deprecated = models.BooleanField(default=False, db_default=False)
    signed = models.BooleanField(default=False, db_default=False)  # `newest` was verified with its repository's key
    updated_at = models.DateTimeField(db_default=Now())  # when the newest version was published
    # The publisher's corrections to the card; a repository import preserves them.
    corrected = models.JSONField(default=dict, db_default={})
    weight = models.FloatField(default=0, db_default=0)  # search boost among equally good matches
    document = models.GeneratedField(
        expression=Func(
            _words(F("name"), F("title"), weight="A"),
            _words(Cast(F("keywords"), models.TextField()), weight="B"),
            _words(F("summary"), weight="C", language="english"),
            _words(F("search_text"), weight="D"),
            template="%(expressions)s",
            arg_joiner=" || ",
            output_field=SearchVectorField(),
        ),
        output_field=SearchVectorField(),
        db_persist=True,
    )

    class Meta:
        constraints = [models.UniqueConstraint(fields=["provider", "name"], name="package_once_a_provider")]
        indexes = [
            GinIndex(fields=["document"], name="package_document"),
            models.Index(fields=["deprecated", "name"], name="package_by_name"),
            models.Index(fields=["title", "name"], name="package_by_title"),
            models.Index(fields=["name"], name="package_of_name"),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def reference(self) -> str:
        """Return the unambiguous reference, `provider/name`."""
        return f"{self.provider.slug}/{self.name}"


class PackageIcon(models.Model):
    """The icon that a package's Chart.yaml names by URL, as the portal has fetched it."""

    # No constraint: during an upgrade, the previous portal version deletes packages without knowing this table.
    package = models.OneToOneField(Package, models.CASCADE, primary_key=True, related_name="+", db_constraint=False)
    url = models.TextField()
    drawing = models.TextField(blank=True)  # an SVG; "" until one was fetched
    due_at = models.DateTimeField(null=True, db_index=True)  # of the next attempt; null once `url` was fetched

    def __str__(self) -> str:
        return str(self.package_id)


class SearchWord(models.Model):
    """A word that occurs in some package, used to correct search terms; written by a database trigger."""

    word = models.CharField(max_length=40, primary_key=True)

    class Meta:
        indexes = [GinIndex(fields=["word"], name="search_word_near", opclasses=["gin_trgm_ops"])]

    def __str__(self) -> str:
        return self.word


class Archive(models.Model):
    """The bytes of a published chart; the files in the chart cache are copies, made when needed."""

    digest = models.CharField(max_length=64, primary_key=True)
    data = models.BinaryField()
    created_at = models.DateTimeField(db_default=Now(), editable=False)

    def __str__(self) -> str:
        return self.digest


class Version(Row):
    """One published chart: `digest` (sha256 of the archive) names the file in the cache; its content never changes.

    The publisher may change its state, reason, successor, release notes and corrections; corrections are already
    applied to `definition`, `schema` and `icon`. A version of a stack has no archive: `definition` is its whole
    file, and `digest` is the digest of that file.
    """

    package = models.ForeignKey(Package, on_delete=models.CASCADE, related_name="versions")
    version = models.CharField(max_length=60)
    app_version = models.CharField(max_length=60, blank=True)
    digest = models.CharField(max_length=64)
    metadata = models.JSONField(default=dict)  # Chart.yaml
    definition = models.JSONField(default=dict)  # package.yaml
    schema = models.JSONField(default=dict)
    values = models.JSONField(default=dict)
    values_yaml = models.TextField(blank=True)
    plans = models.JSONField(default=list)  # [{name, title, summary, recommended, values, requests}]
    readme = models.TextField(blank=True)
    icon = models.TextField(blank=True)
    secret_paths = models.JSONField(default=list)
    position = models.PositiveIntegerField(default=0)  # order among the package's versions, higher is newer
    state = models.CharField(
        max_length=10, choices=VersionState.choices, default=VersionState.LISTED, db_default=VersionState.LISTED
    )
    state_reason = models.CharField(max_length=500, blank=True, default="", db_default="")
    successor = models.CharField(max_length=100, blank=True, default="", db_default="")  # a version or a package
    release_notes = models.TextField(blank=True, default="", db_default="")  # Markdown
    # Of a security update: what it fixes, and the oldest version with that flaw ("" if all older ones have it).
    security_notice = models.CharField(max_length=500, blank=True, default="", db_default="")
    affected_since = models.CharField(max_length=60, blank=True, default="", db_default="")
    reach = models.JSONField(null=True)  # how to connect to a service, derived from the rendered chart
    corrections = models.JSONField(null=True)  # for this and later versions; null: inherited from the previous one
    corrected = models.JSONField(null=True)  # {by, since, unfit}: the corrections applied to this version
    published = models.JSONField(null=True)  # uncorrected definition, schema and icon; null without corrections
    # Whether a rollout decides who is offered it. Everybody else gets the newest version that is not staged.
    is_staged = models.BooleanField(default=False, db_default=False)
    # The last check of its signature: the digest of the repository's key, and why it failed ("" when it passed).
    key_digest = models.CharField(max_length=64, blank=True, default="", db_default="")
    signature_refusal = models.TextField(blank=True, default="", db_default="")
    conformance = models.JSONField(null=True)  # the result of the suite that its provider has published

    class Meta:
        constraints = [models.UniqueConstraint(fields=["package", "version"], name="version_once_a_package")]

    def __str__(self) -> str:
        return self.version
