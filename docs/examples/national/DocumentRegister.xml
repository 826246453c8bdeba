<?xml version="1.0" encoding="UTF-8"?>
<RCMR_IN000002UV02 ITSVersion="XML_1.0" xmlns="urn:hl7-org:v3">
 <id root="2.16.156.10011.2.5.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <creationTime value="20300107090000"/>
 <interactionId root="2.16.156.10011.2.5.1.2" extension="RCMR_IN000002UV02"/>
 <processingCode code="P"/>
 <processingModeCode/>
 <acceptAckCode code="AL"/>
 <receiver typeCode="RCV">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="PLATFORM"/></id></device>
 </receiver>
 <sender typeCode="SND">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="XIANGYI-01"/></id></device>
 </sender>
 <controlActProcess classCode="CACT" moodCode="EVN">
  <subject typeCode="SUBJ">
   <clinicalDocument classCode="DOCCLIN" moodCode="EVN">
    <id><item root="2.16.156.10011.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/></id>
    <code code="C0002" codeSystem="2.16.156.10011.2.5.1.23" codeSystemName="文档类型"><displayName value="门急诊病历"/></code>
    <statusCode/>
    <effectiveTime value="20300107090000"/>
    <confidentialityCode code="N" codeSystem="2.16.840.1.113883.5.25" codeSystemName="Confidentiality">
     <displayName value="正常访问保密级别"/>
    </confidentialityCode>
    <versionNumber value="2"/>
    <storageCode><originalText value="PENsaW5pY2FsRG9jdW1lbnQvPg=="/><translation/></storageCode>
    <recordTarget typeCode="RCT">
     <patient classCode="PAT">
      <id><item root="2.16.156.10011.2.5.1.4" extension="p1"/><item root="2.16.156.10011.1.11" extension="n1"/></id>
      <statusCode/>
      <effectiveTime><low value="20300107"/><high/></effectiveTime>
      <patientPerson classCode="PSN" determinerCode="INSTANCE">
       <id><item root="2.16.156.10011.1.3" extension="990101195003071028"/></id>
       <name><item><part value="石大妹"/></item></name>
      </patientPerson>
      <providerOrganization classCode="ORG" determinerCode="INSTANCE">
       <id><item root="2.16.156.10011.1.5" extension="12990101000000019T"/></id>
       <name><item><part value="示范县人民医院"/></item></name>
       <organizationContains classCode="PART"><id><item root="2.16.156.10011.1.26" extension="--"/></id></organizationContains>
      </providerOrganization>
     </patient>
    </recordTarget>
    <author typeCode="AUT">
     <time/>
     <assignedAuthor classCode="ASSIGNED">
      <id><item root="2.16.156.10011.1.4" extension="d01"/></id>
      <assignedPerson classCode="PSN" determinerCode="INSTANCE"><name><item><part value="曾内科"/></item></name></assignedPerson>
     </assignedAuthor>
    </author>
    <custodian typeCode="CST">
     <assignedCustodian classCode="ASSIGNED">
      <representedOrganization classCode="ORG" determinerCode="INSTANCE">
       <id><item root="2.16.156.10011.1.5" extension="12990101000000019T"/></id>
       <name><item><part value="示范县人民医院"/></item></name>
      </representedOrganization>
     </assignedCustodian>
    </custodian>
   </clinicalDocument>
  </subject>
 </controlActProcess>
</RCMR_IN000002UV02>
