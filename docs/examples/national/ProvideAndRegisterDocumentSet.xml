<ProvideAndRegisterDocumentSetRequest xmlns="urn:hl7-org:v3">
 <ID root="2.16.156.10011.0" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <SourcePatientID>p1</SourcePatientID>
 <SourcePatientName>石大妹</SourcePatientName>
 <HealthCardId/>
 <IdentityId>990101195003071028</IdentityId>
 <Organization id="12990101000000019T"><Name>示范县人民医院</Name></Organization>
 <RegistryPackage>
  <SubmissionSet targetObject="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa" availabilityStatus="Submitted">
   <SubmissionTime>2030-01-07T09:00:00+08:00</SubmissionTime>
   <UniqueId>aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa</UniqueId>
   <SourceId>XIANGYI-01</SourceId>
   <Comments></Comments>
   <Title>门急诊病历</Title>
   <CreateTime>2030-01-07T09:00:00+08:00</CreateTime>
   <ServerOrganization>示范县人民医院</ServerOrganization>
   <EpisodeID>n1</EpisodeID>
   <InTime>2030-01-07T09:00:00+08:00</InTime>
   <AdmissionType>C0002</AdmissionType>
   <Author><AuthorName>曾内科</AuthorName><AuthorInstitution>示范县人民医院</AuthorInstitution></Author>
  </SubmissionSet>
 </RegistryPackage>
 <Document id="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa" mimeType="text/xml" parentDocumentRelationship="RPLC" parentDocumentId="bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb">
  <Content>PENsaW5pY2FsRG9jdW1lbnQvPg==</Content>
 </Document>
</ProvideAndRegisterDocumentSetRequest>
