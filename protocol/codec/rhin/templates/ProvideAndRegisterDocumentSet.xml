<ProvideAndRegisterDocumentSetRequest xmlns="urn:hl7-org:v3">
  <ID root="2.16.156.10011.0" extension="{{.MessageID}}"/>
  <SourcePatientID>{{.ID}}</SourcePatientID>
  <SourcePatientName>{{.Name}}</SourcePatientName>
  <HealthCardId/>
  <IdentityId>{{.Number}}</IdentityId>
  <Organization id="{{.Organisation}}"><Name>{{.OrganisationName}}</Name></Organization>
  <RegistryPackage>
    <SubmissionSet targetObject="{{.Document}}" availabilityStatus="Submitted">
      <SubmissionTime>{{.Time}}</SubmissionTime>
      <UniqueId>{{.Document}}</UniqueId>
      <SourceId>{{.Sender}}</SourceId>
      <Comments>{{if .Withdrawn}}作废{{end}}</Comments>
      <Title>{{.Title}}</Title>
      <CreateTime>{{.Written}}</CreateTime>
      <ServerOrganization>{{.OrganisationName}}</ServerOrganization>
      <EpisodeID>{{.VisitID}}</EpisodeID>
      <InTime>{{.Visit}}</InTime>
      <AdmissionType>{{.Type}}</AdmissionType>
      <Author><AuthorName>{{.Author}}</AuthorName><AuthorInstitution>{{.OrganisationName}}</AuthorInstitution></Author>
    </SubmissionSet>
  </RegistryPackage>
  <Document id="{{.Document}}" mimeType="text/xml"{{with .Replaces}} parentDocumentRelationship="RPLC" parentDocumentId="{{.}}"{{end}}>
    <Content>{{.Content}}</Content>
  </Document>
</ProvideAndRegisterDocumentSetRequest>
