<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE shop>
<!-- Made from {{ template }} -->
<shop
    xmlns:t="urn:tea"
    name="{{ name }}">
  <t:motd>Hi {{ name }} &amp; all</t:motd>
  <db port="5432"/>
</shop>
